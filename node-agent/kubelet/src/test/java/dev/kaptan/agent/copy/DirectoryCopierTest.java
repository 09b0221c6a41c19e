package dev.kaptan.agent.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;

@EnabledOnOs(OS.LINUX)
class DirectoryCopierTest {
    @TempDir Path directory;
    private Path source;
    private Path target;

    @BeforeEach
    void setUp() throws IOException {
        source = Files.createDirectory(directory.resolve("source"));
        target = directory.resolve("target");
    }

    private void copy() throws IOException {
        new DirectoryCopier(target, () -> {}).copy(source);
    }

    static String shell(Path where, String command) throws Exception {
        var process =
                new ProcessBuilder("sh", "-ec", command)
                        .directory(where.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }

    /** Lists a tree with {@code find}; file names need not be valid text. */
    static String listing(Path tree) throws Exception {
        return shell(tree, "find . -printf '%P|%y|%m|%U|%G|%n|%l|%T@\\n' | LC_ALL=C sort | od -c");
    }

    /** Without its ACL, a file's mask would become the permissions of its group. */
    @Test
    void keepsAclsAndFileCapabilities() throws Exception {
        var python = "python3 -c 'import os, struct\n%s'";
        var acl =
                "struct.pack(\"<I\" + \"HHi\" * 5, 2, 1, 6, -1, 2, 6, 1234, 4, 0, -1, 16, 6, -1,"
                        + " 32, 0, -1)";
        shell(
                source,
                "touch file; mkdir shared; "
                        + python.formatted(
                                """
                                os.setxattr("file", "system.posix_acl_access", %1$s)
                                os.setxattr("shared", "system.posix_acl_default", %1$s)
                                os.setxattr("file", "security.capability", struct.pack("<5I", 2 << 24, 1 << 10, 0, 0, 0))
                                """
                                        .formatted(acl)));

        copy();

        var print =
                python.formatted(
                        "print([(a, os.getxattr(f, a)) for f in (\"file\", \"shared\") for a in"
                                + " sorted(os.listxattr(f))])");
        assertThat(shell(target, print))
                .contains("security.capability")
                .isEqualTo(shell(source, print));
    }

    @Test
    void preservesContentsAndMetadata() throws Exception {
        shell(
                source,
                """
                mkdir -p a/b closed; echo one > a/one; echo two > a/b/two
                ln a/one a/b/other-name; ln -s ../../outside link; ln -s nowhere a/dangling
                touch empty "$(printf 'caf\\351')" "$(printf 'a+\\303\\251%%41')" 'new
                line'
                chmod 4755 a/one; chmod 1777 a/b; chmod 500 closed
                """);
        if (Files.getOwner(source).getName().equals("root")) {
            shell(source, "chown 999:998 a/b/two; chown -h 70:70 link");
        }
        Files.setLastModifiedTime(
                source.resolve("a"), FileTime.from(Instant.parse("2020-02-02T02:02:02Z")));
        // symlinks have their own timestamps, which do not matter
        shell(source, "touch -h -d 2021-01-01 link a/dangling");
        copy();
        shell(target, "touch -h -d 2021-01-01 link a/dangling");
        assertThat(listing(target)).isEqualTo(listing(source));
        assertThat(target.resolve("a/b/two")).hasContent("two\n");
    }

    @Test
    void keepsSparseFilesSparse() throws Exception {
        shell(
                source,
                "truncate -s 3G disk; printf x | dd of=disk bs=1 seek=1500000000 conv=notrunc");
        copy();
        assertThat(Files.size(target.resolve("disk"))).isEqualTo(3L << 30);
        assertThat(shell(target, "dd if=disk bs=1 skip=1500000000 count=1 2>/dev/null"))
                .isEqualTo("x");
        assertThat(Long.parseLong(shell(target, "stat -c %b disk"))).isLessThan(10_000);
    }

    /** The copy must not block on any of them. */
    @Test
    void skipsPipesWithoutBlocking() throws Exception {
        shell(source, "mkfifo pipe; echo x > file");
        copy();
        assertThat(target.resolve("pipe")).doesNotExist();
        assertThat(target.resolve("file")).hasContent("x");
    }

    /** The paths are longer than PATH_MAX, and every level has entries around its subdirectory. */
    @Test
    void copiesDeepTreesWithTheirHardLinks() throws Exception {
        shell(
                source,
                """
                p=$(printf 'level-with-a-name/%.0s' $(seq 200)); mkdir -p $p; echo x >first; ln first ${p}link
                d=.; for i in $(seq 60); do d=$d/level-with-a-name; : >$d/a$i; : >$d/z$i; done
                for i in 1 2 3; do mkdir -p new/$p; mv level-with-a-name new/$p; mv new/* .; rmdir new; done
                """);
        try {
            copy();

            var list = "find . -printf '%d|%f|%y|%m|%n|%T@\\n' | LC_ALL=C sort | sed 1d";
            assertThat(shell(target, list)).contains("801|link|f|").isEqualTo(shell(source, list));
        } finally {
            shell(directory, "rm -rf source target");
        }
    }

    /** More than a table in the heap once took, and a file with as many names as ext4 allows. */
    @Test
    @Tag("nightly")
    void copiesManyHardLinks() throws Exception {
        var popular = Files.createFile(source.resolve("popular"));
        var store = Files.createDirectory(source.resolve("s".repeat(200)));
        for (int i = 1; i < 65_000; i++) {
            Files.createLink(store.resolve("p" + i), popular);
            Files.createLink(store.resolve("b" + i), Files.createFile(store.resolve("a" + i)));
        }

        copy();

        var count = "find . -type f -printf '%n\\n' | sort | uniq -c";
        assertThat(shell(target, count)).isEqualTo(shell(source, count));
    }

    @Test
    void rejectsAMissingSource() {
        source = directory.resolve("none");
        assertThatThrownBy(this::copy).hasMessageContaining("none");
    }

    /** Programs write a new file next to the old one, then rename it over the old one. */
    @Test
    void copiesAFileThatIsConstantlyReplaced() throws Exception {
        Files.writeString(source.resolve("state"), "0");
        var stop = new AtomicBoolean();
        var writer =
                Thread.ofPlatform()
                        .start(() -> {
                            for (int i = 0; !stop.get(); i++) {
                                replace(Integer.toString(i));
                            }
                        });
        try {
            for (int i = 0; i < 40; i++) {
                target = directory.resolve("target-" + i);
                copy();
                assertThat(Files.readString(target.resolve("state"))).isNotEmpty();
            }
        } finally {
            stop.set(true);
            writer.join();
        }
    }

    private void replace(String text) {
        try {
            var fresh = Files.writeString(source.resolve("fresh"), text);
            Files.move(fresh, source.resolve("state"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Otherwise a container that swaps a directory for a symlink could read the host's files. */
    @Test
    void neverFollowsASymlinkOutOfTheVolume() throws Exception {
        var outside = Files.createDirectory(directory.resolve("outside"));
        Files.writeString(outside.resolve("secret"), "of the host");
        var inside = Files.createDirectory(source.resolve("swapped"));
        Files.writeString(inside.resolve("secret"), "own");
        var stop = new AtomicBoolean();
        var attacker = Thread.ofPlatform().start(() -> swap(outside, stop));
        try {
            for (int i = 0; i < 150; i++) {
                target = directory.resolve("target-" + i);
                copy();
                var copied = target.resolve("swapped");
                if (Files.isDirectory(copied, LinkOption.NOFOLLOW_LINKS)
                        && Files.exists(copied.resolve("secret"))) {
                    assertThat(copied.resolve("secret")).hasContent("own");
                }
            }
        } finally {
            stop.set(true);
            attacker.join();
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void everyKindOfEntryKeepsItsOwner() throws Exception {
        shell(
                source,
                """
                mkdir -p a/b empty; echo x >a/b/file; ln a/b/file hard; ln -s a link
                id=100; for each in $(find .); do id=$((id + 2)); chown -h $id:$((id + 1)) $each; done
                """);

        copy();

        var owners = "find . -printf '%P %U %G\\n' | sort";
        assertThat(shell(target, owners)).isEqualTo(shell(source, owners));
    }

    private void swap(Path outside, AtomicBoolean stop) {
        var swapped = source.resolve("swapped");
        var aside = directory.resolve("aside");
        try {
            while (!stop.get()) {
                Files.move(swapped, aside, StandardCopyOption.ATOMIC_MOVE);
                Files.createSymbolicLink(swapped, outside);
                Files.delete(swapped);
                Files.move(aside, swapped, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
