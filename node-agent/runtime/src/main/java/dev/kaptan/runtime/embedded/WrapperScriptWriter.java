package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.service.DurableFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Writes wrapper scripts for unpacked programs, whose libraries are not on the linker's search
 * path.
 */
final class WrapperScriptWriter {

    private static final String SCRIPT =
            """
            #!/bin/sh
            root=%s
            libraries=
            for folder in "$root"/usr/lib/*-linux-* "$root"/lib/*-linux-*; do libraries=$folder${libraries:+:}$libraries; done
            for extensions in "$root"/usr/lib/*/xtables; do [ ! -d "$extensions" ] || export XTABLES_LIBDIR="$extensions"; done
            LD_LIBRARY_PATH=$libraries exec "$root/%s"%s "$@"
            """;

    private WrapperScriptWriter() {}

    /**
     * Accepts a link to a sibling, as from pasta to passt. An absolute one would lead to the host.
     */
    private static boolean isProgram(Path file) {
        try {
            return Files.isRegularFile(file)
                    && (!Files.isSymbolicLink(file)
                            || Files.readSymbolicLink(file).getParent() == null);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Writes or replaces a wrapper script atomically.
     *
     * @param script the script's path; its file name is the program's name
     * @param unpacked the directory that holds the unpacked packages now
     * @param home the directory that will hold them when the script runs
     */
    static void write(Path script, Path unpacked, Path home) throws IOException {
        var name = script.getFileName().toString();
        // For iptables, run the multi-call binary directly: an unpacked package has no "iptables"
        // symlink.
        boolean multiCall = name.matches("ip6?tables");
        var file = multiCall ? "xtables-nft-multi" : name;
        var program =
                Stream.of("usr/sbin/", "usr/bin/", "sbin/", "bin/")
                        .map(folder -> folder + file)
                        .filter(each -> isProgram(unpacked.resolve(each)))
                        .findFirst()
                        .orElseThrow(() ->
                                EngineSetupErrors.unavailable("the fetched packages lack " + file));
        DurableFiles.write(
                script,
                SCRIPT.formatted(
                        ShellQuoting.alwaysQuote(home.toString()),
                        program,
                        multiCall ? " " + name : ""),
                DurableFiles.Mode.EXECUTABLE);
    }
}
