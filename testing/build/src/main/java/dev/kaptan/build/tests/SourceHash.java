package dev.kaptan.build.tests;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.build.SourceTree;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;

/**
 * Identifies the content of a checkout, whether it is committed or not, and wherever it is.
 *
 * @param code of all files but Markdown and the documents' images
 * @param all of those too
 */
record SourceHash(String code, String all) {

    private static final int BYTES = 8;

    /** Leaves out the files that Git ignores, and the record. */
    static SourceHash of(Path root, Path record) throws IOException, InterruptedException {
        var names =
                new TreeSet<>(
                        SourceTree.gitFiles(
                                root, "ls-files", "--cached", "--others", "--exclude-standard"));

        var code = sha256();
        var all = sha256();
        for (var name : names) {
            var file = root.resolve(name);
            if (Files.isRegularFile(file) && !file.equals(record)) {
                var content = sha256().digest(Files.readAllBytes(file));
                for (var digest :
                        name.endsWith(".md") || name.startsWith("docs/images/")
                                ? List.of(all)
                                : List.of(code, all)) {
                    digest.update((name + "\0" + Files.isExecutable(file)).getBytes(UTF_8));
                    digest.update(content);
                }
            }
        }
        return new SourceHash(
                HexFormat.of().formatHex(code.digest(), 0, BYTES),
                HexFormat.of().formatHex(all.digest(), 0, BYTES));
    }

    /** Returns the hash of what a shard's result depends on. */
    String inputsOf(Shard shard) {
        return shard.readsProse() ? all : code;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
