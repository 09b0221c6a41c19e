package dev.kaptan.runtime.adapter;

/** Maps the kernel's architecture names to Go's, which Kubernetes uses. */
public final class GoArchitectures {
    private GoArchitectures() {}

    public static String architecture(String kernelName) {
        return switch (kernelName) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            case "armv7l", "armv6l" -> "arm";
            case "i386", "i686" -> "386";
            default -> kernelName;
        };
    }
}
