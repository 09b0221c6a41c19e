package dev.kaptan.runtime.embedded;

import java.net.URI;
import java.util.List;

/**
 * A file that a project publishes with programs of the engine: a gzipped tar archive, or a single
 * program.
 *
 * @param sha256 its digest in lower-case hex
 * @param programs the names of the programs to take from it
 */
record ReleaseArchive(URI address, String sha256, List<String> programs) {

    private static final String CONTAINERD =
            "containerd/containerd/releases/download/v2.3.9/containerd-static-2.3.9-linux-%s.tar.gz";
    private static final String RUNC = "opencontainers/runc/releases/download/v1.3.6/runc.%s";
    private static final String CNI =
            "containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-%s-v1.9.1.tgz";

    /**
     * Returns the statically linked releases of containerd, runc and the CNI plugins; none for an
     * architecture without pinned digests.
     *
     * @param architecture the Go architecture name
     */
    static List<ReleaseArchive> pinned(String architecture) {
        return switch (architecture) {
            case "amd64" ->
                    engine(
                            architecture,
                            "f4bf30757586f83e8b8e5adb2cf1a2d4b0056108b3fa88308a324a52da1469b6",
                            "3f3921dbbee7723e9868f97e88e51ffc910206e3ba55646e74d93d24ea76023c",
                            "b98f74a0f8522f0a83867178729c1aa70f2158f90c45a2ca8fa791db1c76b303");
            case "arm64" ->
                    engine(
                            architecture,
                            "57181c08cd11a694560635e597b112fdaa655af58c1238d9f47b9487a84269fb",
                            "6be27a061ef89bb14c6cb495405bba80f46cea213b8f79378a6086b1bac6b747",
                            "56171987d3947707c3563db2f4001bccaf50fd63468611b9f3cbecb1375ee7ec");
            default -> List.of();
        };
    }

    private static List<ReleaseArchive> engine(
            String architecture, String containerd, String runc, String cni) {
        return List.of(
                onGitHub(
                        CONTAINERD.formatted(architecture),
                        containerd,
                        "containerd",
                        "containerd-shim-runc-v2",
                        "ctr"),
                onGitHub(RUNC.formatted(architecture), runc, "runc"),
                onGitHub(
                        CNI.formatted(architecture),
                        cni,
                        "bridge",
                        "host-local",
                        "portmap",
                        "loopback"));
    }

    private static ReleaseArchive onGitHub(String path, String sha256, String... programs) {
        return new ReleaseArchive(
                URI.create("https://github.com/" + path), sha256, List.of(programs));
    }

    String fileName() {
        return address.getPath().substring(address.getPath().lastIndexOf('/') + 1);
    }

    boolean isTar() {
        return fileName().endsWith("gz");
    }
}
