package dev.kaptan.runtime.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/**
 * Writes wrapper scripts for unpacked programs, whose libraries are not on the linker's search
 * path.
 */
final class WrapperScriptWriter {

    private static final String SCRIPT =
            """
            #!/bin/sh
            root='%s'
            libraries=
            for folder in "$root"/usr/lib/*-linux-* "$root"/lib/*-linux-*; do libraries=$folder${libraries:+:}$libraries; done
            for extensions in "$root"/usr/lib/*/xtables; do [ ! -d "$extensions" ] || export XTABLES_LIBDIR="$extensions"; done
            LD_LIBRARY_PATH=$libraries exec "$root/%s"%s "$@"
            """;

    private WrapperScriptWriter() {}

    /**
     * Writes or replaces a script atomically.
     *
     * @param script named like the program
     * @param unpacked the current location of the packages
     * @param home their location when the script runs
     */
    static void write(Path script, Path unpacked, Path home) throws IOException {
        var name = script.getFileName().toString();
        // Use the multi-call binary for iptables, whose symlink only update-alternatives creates.
        boolean multiCall = name.equals(DebianPackageSet.IPTABLES);
        var file = multiCall ? "xtables-nft-multi" : name;
        var program =
                Stream.of("usr/sbin/", "usr/bin/", "sbin/", "bin/")
                        .map(folder -> folder + file)
                        .filter(each ->
                                Files.isRegularFile(
                                        unpacked.resolve(each), LinkOption.NOFOLLOW_LINKS))
                        .findFirst()
                        .orElseThrow(() ->
                                EngineSetupErrors.unavailable("the fetched packages lack " + file));
        Files.createDirectories(script.resolveSibling(""));
        var draft = script.resolveSibling(name + ".new");
        Files.writeString(
                draft,
                SCRIPT.formatted(
                        home.toString().replace("'", "'\\''"),
                        program,
                        multiCall ? " " + name : ""));
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(draft, script, StandardCopyOption.ATOMIC_MOVE);
    }
}
