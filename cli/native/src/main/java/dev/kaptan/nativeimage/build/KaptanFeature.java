package dev.kaptan.nativeimage.build;

import dev.kaptan.service.NativeImage;

import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeClassInitialization;
import org.graalvm.nativeimage.hosted.RuntimeProxyCreation;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;
import org.graalvm.nativeimage.hosted.RuntimeSerialization;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Registers the resources, and the {@link DeclaredReflection} of each class that the analysis
 * reaches. What libraries do on their own is in {@code reachability-metadata.json}.
 */
public final class KaptanFeature implements Feature {

    private static final String UNUSED_BINDING = "dev/kaptan/linux/ForeignFunctionBinding";

    /** Not a literal, which would also be found in this class. */
    private static final String FOREIGN_API = "java.lang.foreign.".replace('.', '/');

    @Override
    public String getDescription() {
        return "Registers what Kaptan's declarations reach by reflection";
    }

    @Override
    public void afterRegistration(AfterRegistrationAccess access) {
        if (!"UTF-8".equals(System.getProperty("sun.jnu.encoding"))) {
            throw new IllegalStateException(
                    "the executable keeps the builder's encoding of file names: build with"
                            + " LC_ALL=C.UTF-8");
        }
        RuntimeClassInitialization.initializeAtBuildTime(NativeImage.class);
    }

    @Override
    public void beforeAnalysis(BeforeAnalysisAccess access) {
        var loader = access.getApplicationClassLoader();
        access.getApplicationClassPath().forEach(jar -> scan(loader.getUnnamedModule(), jar));
        var declared = new DeclaredReflection(new Registry());
        access.registerSubtypeReachabilityHandler(
                (_, type) -> declared.reached(type), Object.class);
    }

    private static void scan(Module module, Path path) {
        try (var jar = new JarFile(path.toFile())) {
            for (var entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith(".class")) {
                    requireNoForeignApi(jar, entry);
                } else if (!entry.isDirectory()) {
                    RuntimeResourceAccess.addResource(module, entry.getName());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A builder without that API accepts such a class, and it then fails when it is used. */
    private static void requireNoForeignApi(JarFile jar, JarEntry entry) throws IOException {
        try (var code = jar.getInputStream(entry)) {
            if (!entry.getName().startsWith(UNUSED_BINDING)
                    && new String(code.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains(FOREIGN_API)) {
                throw new IllegalStateException(
                        entry + " uses the Foreign Function API: exclude it in cli/native/pom.xml");
            }
        }
    }

    private static final class Registry implements DeclaredReflection.Registry {
        @Override
        public void inspect(Class<?> type) {
            RuntimeReflection.register(type);
            RuntimeReflection.registerAllDeclaredConstructors(type);
            RuntimeReflection.registerAllConstructors(type);
            RuntimeReflection.registerAllDeclaredMethods(type);
            RuntimeReflection.registerAllMethods(type);
            RuntimeReflection.registerAllDeclaredClasses(type);
            if (type.isRecord()) {
                RuntimeReflection.registerAllRecordComponents(type);
            }
        }

        @Override
        public void invoke(Executable executable) {
            RuntimeReflection.register(executable);
        }

        @Override
        public void access(Field field) {
            RuntimeReflection.register(field);
        }

        @Override
        public void proxy(Class<?> type) {
            RuntimeProxyCreation.register(type);
        }

        @Override
        public void serialize(Class<?> type) {
            RuntimeSerialization.register(type);
        }
    }
}
