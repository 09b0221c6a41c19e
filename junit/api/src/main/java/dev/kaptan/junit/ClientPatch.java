package dev.kaptan.junit;

import dev.kaptan.junit.hook.ClientEnvironment;
import dev.kaptan.junit.hook.HostClusterGuard;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.EnumMap;
import java.util.Map;

/**
 * A class of a client library that is loaded with a few of its calls going to Kaptan (ADR 146). The
 * hooks are named as text, because they need the library, which the project may lack.
 */
enum ClientPatch {
    FABRIC8("io.fabric8.kubernetes.client.utils.HttpClientUtils", "Utils") {
        @Override
        ConstantPool edit(ConstantPool original) throws IOException {
            return original.redirectStatic(
                    className, "createApplicableInterceptors", HOOKS + "Fabric8Hook");
        }
    },
    OFFICIAL("io.kubernetes.client.util.ClientBuilder", "Config") {
        @Override
        ConstantPool edit(ConstantPool original) throws IOException {
            return original.redirectStatic(
                            "java.lang.System", "getenv", HOOKS + "ClientEnvironment")
                    .redirectVirtual(
                            ClientFactory.OFFICIAL, "setBasePath", HOOKS + "OfficialClientHook");
        }
    };

    private static final String HOOKS = ClientEnvironment.class.getPackageName() + ".";

    private static final String SERVICE_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
    private static @Nullable Map<ClientPatch, Throwable> failures;
    private static boolean triedAtLaunch;

    final String className;

    /** Another class of the same package. */
    private final String neighbor;

    ClientPatch(String className, String neighbor) {
        this.className = className;
        this.neighbor = className.replaceFirst("\\w+$", neighbor);
    }

    abstract ConstantPool edit(ConstantPool original) throws IOException;

    /**
     * Must run before anything loads one of the classes. It changes no behavior yet.
     *
     * @return why a library of the class path is not patched
     */
    static synchronized Map<ClientPatch, Throwable> installAll() {
        if (failures == null) {
            failures = new EnumMap<>(ClientPatch.class);
            for (var patch : values()) {
                try {
                    if (DefaultClientConfig.isOnClassPath(patch.className)) {
                        patch.install();
                    }
                } catch (ReflectiveOperationException | IOException | LinkageError e) {
                    failures.put(patch, e);
                }
            }
        }
        return failures;
    }

    /** Like {@link #installAll}, before JUnit has loaded any test. */
    static synchronized void installAtLaunch() {
        triedAtLaunch |= failures == null;
        installAll();
    }

    /**
     * Fails if a client that Kaptan can neither direct nor stop may reach the host's cluster. Of
     * fabric8, that is only a client from before the launch, because properties direct later ones.
     */
    static synchronized void requireGuarded() {
        boolean hasRealCluster =
                HostClusterGuard.kubeconfigs().findAny().isPresent()
                        || new File(SERVICE_ACCOUNT).exists();
        installAll()
                .forEach((patch, failure) -> {
                    if (hasRealCluster && (patch == OFFICIAL || triedAtLaunch)) {
                        throw new IllegalStateException(
                                "kaptan-junit cannot keep the clients of %s away from this host's cluster. Do not load that class before JUnit's launcher starts, or in another class loader"
                                        .formatted(patch.className),
                                failure);
                    }
                });
    }

    private void install() throws ReflectiveOperationException, IOException {
        var loader = ClientPatch.class.getClassLoader();
        var inPackage = Class.forName(neighbor, false, loader);
        Class.forName(ClientEnvironment.class.getName(), false, inPackage.getClassLoader());
        MethodHandles.privateLookupIn(inPackage, MethodHandles.lookup())
                .defineClass(edit(ConstantPool.of(className, loader)).classFile());
    }
}
