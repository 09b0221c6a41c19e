package dev.kaptan.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.SimpleFileServer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs {@code install.sh} on small releases whose command prints its form and its arguments. */
class InstallScriptIT {

    private static final Path SCRIPT = Path.of("src/install.sh").toAbsolutePath();

    /** Defines {@code release VERSION SUFFIX}, and {@code install} as a user pipes it to sh. */
    private static final String FUNCTIONS =
            """
            release() {
                mkdir -p "build/kaptan-$1/bin" "$1"
                printf '#!/bin/sh\\necho "ran %s:" "$@"\\n' "$1$2" >"build/kaptan-$1/bin/kaptan"
                chmod +x "build/kaptan-$1/bin/kaptan"
                tar -czf "$1/kaptan-$1$2.tar.gz" -C build "kaptan-$1"
                (cd "$1" && sha256sum kaptan-* >SHA256SUMS)
            }
            install() { sh -s -- --prefix "my tools" "$@" <"$SCRIPT" || echo "exit $?"; }
            """;

    @TempDir Path directory;

    private String sh(String script) throws Exception {
        var builder =
                new ProcessBuilder("sh", "-ec", FUNCTIONS + script)
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        builder.environment().put("SCRIPT", SCRIPT.toString());
        builder.environment().put("no_proxy", "*");
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @BeforeEach
    void publish() throws Exception {
        sh("release 1.0.0 ''; release 1.0.0 -plan9-amd64");
    }

    @Test
    void prefersTheExecutableForThisHostAndRunsThePrintedJoinCommand() throws Exception {
        assertThat(sh("install --from 1.0.0 init")).endsWith("ran 1.0.0: init\n");
        sh(
                "for cpu in amd64 aarch64; do release 1.0.0 -linux-$cpu; release 1.0.0"
                        + " -darwin-$cpu; done");
        assertThat(sh("install --from 1.0.0/ kaptan join 192.0.2.1:6443 --token a.b"))
                .containsPattern(
                        "ran 1.0.0-(linux|darwin)-\\w+: join 192.0.2.1:6443 --token a.b\n$");
    }

    @Test
    void anUpgradeKeepsTheFilesOfARunningCluster() throws Exception {
        sh("install --from 1.0.0; release 1.1.0 ''");
        var previous = directory.resolve("my tools/bin/kaptan").toRealPath();

        assertThat(sh("install --from 1.1.0/kaptan-1.1.0.tar.gz restart"))
                .endsWith("ran 1.1.0: restart\n");
        assertThat(previous).content().contains("ran 1.0.0");
        assertThat(sh("install --from 1.0.0 version")).endsWith("ran 1.0.0: version\n");
    }

    @Test
    void installsNothingWithoutTheRightChecksum() throws Exception {
        assertThat(sh("install --from 1.0.0 --sha256 00 init")).contains("not 00", "exit 1");
        assertThat(sh("echo >>1.0.0/kaptan-1.0.0.tar.gz; install --from 1.0.0 init"))
                .contains("nothing was installed", "exit 1");
        assertThat(sh(": >1.0.0/SHA256SUMS; install --from 1.0.0/kaptan-1.0.0.tar.gz"))
                .contains("has no checksum of kaptan-1.0.0.tar.gz", "exit 1");
        assertThat(sh("rm 1.0.0/SHA256SUMS; install --from 1.0.0/kaptan-1.0.0.tar.gz"))
                .contains("cannot get 1.0.0/SHA256SUMS", "exit 1");
        assertThat(directory.resolve("my tools")).doesNotExist();
    }

    @Test
    void keepsTheInstalledReleaseIfTheNewOneHasAWrongChecksum() throws Exception {
        sh("install --from 1.0.0; release 2.0.0 ''; echo >>2.0.0/kaptan-2.0.0.tar.gz");
        assertThat(sh("install --from 2.0.0 restart"))
                .contains("has the checksum", "exit 1")
                .doesNotContain("ran ");
        assertThat(sh("'my tools/bin/kaptan' up")).isEqualTo("ran 1.0.0: up\n");
        assertThat(directory.resolve("my tools/lib/kaptan").toFile().list()).hasSize(1);
    }

    @Test
    void theActionsInstallTheReleaseOfTheirRevisionOrElseUseTheCheckout() throws Exception {
        sh(
                """
                git init -q owner/kaptan && cd owner/kaptan
                git config user.name a && git config user.email a@b
                git commit -q --allow-empty -m release && git tag -a -m release v1.0.0
                git commit -q --allow-empty -m unpublished && git tag v2.0.0
                mkdir -p releases/download && cp -R ../../1.0.0 releases/download/v1.0.0
                """);
        var action =
                "GITHUB_SERVER_URL=$PWD ACTION_REPOSITORY=owner/kaptan RUNNER_TEMP=$(mktemp -d"
                        + " \"$PWD/XXXXXX\") ACTION_REF=%s"
                        + " \"${SCRIPT%%/*}/../../../.github/actions/install\" 2>/dev/null";
        for (var released : List.of("v1.0.0", "$(git -C owner/kaptan rev-parse HEAD~)")) {
            assertThat(sh("\"$(" + action.formatted(released) + ")\" up"))
                    .isEqualTo("ran 1.0.0: up\n");
        }
        for (var other : List.of("", "main", "v2.0.0")) {
            assertThat(Path.of(sh(action.formatted(other)).strip()).toRealPath())
                    .isEqualTo(Path.of("../../kaptan").toRealPath());
        }
    }

    @Test
    void keepsTheInstalledReleaseIfTheNewOneDoesNotRun() throws Exception {
        sh(
                "install --from 1.0.0; mkdir -p empty/kaptan-2.0.0; tar -czf kaptan-2.0.0.tar.gz -C"
                        + " empty kaptan-2.0.0");
        assertThat(sh("sha256sum kaptan-2* >SHA256SUMS; install --from kaptan-2.0.0.tar.gz"))
                .contains("does not run on this host", "exit 1");
        assertThat(sh("'my tools/bin/kaptan' up")).isEqualTo("ran 1.0.0: up\n");
        assertThat(directory.resolve("my tools/lib/kaptan").toFile().list()).hasSize(1);
    }

    @Test
    void downloadsFromABaseUrlButTrustsNoChecksumFromPlainHttp() throws Exception {
        var server =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0),
                        directory,
                        SimpleFileServer.OutputLevel.NONE);
        server.start();
        try {
            var install =
                    "install --from http://127.0.0.1:%d/1.0.0"
                            .formatted(server.getAddress().getPort());
            assertThat(sh(install)).contains("use HTTPS, or add --sha256", "exit 1");
            var checksum =
                    Files.readAllLines(directory.resolve("1.0.0/SHA256SUMS")).stream()
                            .filter(line -> line.endsWith(" kaptan-1.0.0.tar.gz"))
                            .findFirst()
                            .orElseThrow()
                            .substring(0, 64);
            assertThat(sh(install + " --sha256 " + checksum + " init"))
                    .endsWith("ran 1.0.0: init\n");
        } finally {
            server.stop(0);
        }
    }
}
