package dev.kaptan.cli;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the store's start independent of DNS. Ratis writes the JVM's name into its lock file, and
 * the JDK resolves the host's name to build it, which takes ten seconds or more if the name server
 * is silent. This provider fails that one lookup, so that the JDK uses {@code localhost}. It
 * affects the whole JVM, so it is not in the jar of the store, which applications embed.
 */
public final class VmNameResolverProvider extends InetAddressResolverProvider {

    /** The classes that build the name, on the JVM and in the native executable. */
    private static final Set<String> VM_MANAGEMENT =
            Set.of(
                    "sun.management.VMManagementImpl",
                    "com.oracle.svm.core.jdk.management.SubstrateRuntimeMXBean");

    private static final int MAX_FRAMES = 8;

    @Override
    public InetAddressResolver get(Configuration configuration) {
        return new Resolver(configuration.builtinResolver());
    }

    @Override
    public String name() {
        return "kaptan";
    }

    private record Resolver(InetAddressResolver system) implements InetAddressResolver {

        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                throws UnknownHostException {
            if (isForVmName()) {
                throw new UnknownHostException(host);
            }
            return system.lookupByName(host, policy);
        }

        private static boolean isForVmName() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.limit(MAX_FRAMES)
                                    .anyMatch(
                                            frame -> VM_MANAGEMENT.contains(frame.getClassName())));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            return system.lookupByAddress(address);
        }
    }
}
