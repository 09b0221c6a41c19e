package dev.kaptan.rehearsal.tool;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.Sha256;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A checkout, or a revision of one. Its files may come from an untrusted pull request, so no path
 * and no link in them may lead outside.
 *
 * @param root a real path
 * @param ignored the files that a search for manifests leaves out
 */
public record SourceTree(Path root, Set<Path> ignored) {

    public SourceTree(Path root) {
        this(root, Set.of());
    }

    /**
     * Returns the tree as Flux's source-controller packs it.
     *
     * @param patterns as in {@code .gitignore}, besides those of the files {@code .sourceignore}
     */
    public SourceTree ignoring(String patterns, Tools tools)
            throws IOException, InterruptedException {
        var names =
                tools.once(
                        List.of("ignored", root, patterns),
                        () -> {
                            var empty = tools.newPath("empty.git").toString();
                            tools.outputOf(
                                    "Git fails",
                                    List.of("git", "init", "--quiet", "--bare", empty),
                                    Map.of());
                            var words =
                                    new ArrayList<>(
                                            List.of(
                                                    "git",
                                                    "-C",
                                                    root.toString(),
                                                    "--git-dir=" + empty,
                                                    "--work-tree=.",
                                                    "ls-files",
                                                    "-z",
                                                    "--others",
                                                    "--ignored",
                                                    "--exclude-per-directory=.sourceignore"));
                            patterns.lines()
                                    .map(String::strip)
                                    .filter(each -> !each.isEmpty() && !each.startsWith("#"))
                                    .forEach(each -> words.add("--exclude=" + each));
                            return tools.outputOf("cannot apply .sourceignore", words, Map.of());
                        });
        return new SourceTree(
                root,
                Stream.of(Files.readString(names).split("\0", -1))
                        .filter(each -> !each.isEmpty())
                        .map(root::resolve)
                        .collect(Collectors.toSet()));
    }

    /** The user's own arguments may lead anywhere. */
    static SourceTree ofHost(Path any) {
        return new SourceTree(Objects.requireNonNull(any.toAbsolutePath().getRoot()));
    }

    /** Returns the root of the Git checkout that has a path. */
    public static SourceTree of(Path path, Tools tools) throws IOException, InterruptedException {
        var directory = Files.isDirectory(path) ? path : path.resolve("..").normalize();
        var top =
                tools.outputOf(
                        path + " is not in a Git repository",
                        List.of("git", "-C", directory.toString(), "rev-parse", "--show-toplevel"),
                        Map.of());
        return new SourceTree(Path.of(Files.readString(top).strip()).toRealPath());
    }

    /**
     * Returns a copy of a revision.
     *
     * @throws UserException if it does not exist
     */
    public SourceTree at(String revision, Tools tools) throws IOException, InterruptedException {
        return new SourceTree(
                tools.once(
                        List.of(root, revision),
                        () -> {
                            var copy = Files.createDirectory(tools.newPath("revision"));
                            var index = Map.of("GIT_INDEX_FILE", tools.newPath("index").toString());
                            var git =
                                    List.of(
                                            "git",
                                            "-C",
                                            root.toString(),
                                            "-c",
                                            "core.sparseCheckout=false",
                                            "-c",
                                            "core.splitIndex=false");
                            for (var step :
                                    List.of(
                                            List.of("read-tree", "--end-of-options", revision),
                                            List.of(
                                                    "checkout-index",
                                                    "--all",
                                                    "--prefix=" + copy + "/"))) {
                                tools.outputOf(
                                        "cannot read from the revision " + revision,
                                        Stream.concat(git.stream(), step.stream()).toList(),
                                        index);
                            }
                            return copy;
                        }));
    }

    /**
     * Returns a revision of another repository.
     *
     * @throws UserException if it cannot be fetched
     */
    public static SourceTree fetch(String url, String revision, Tools tools)
            throws IOException, InterruptedException {
        var clone =
                tools.once(
                        List.of("git", url, revision),
                        () -> {
                            var directory = tools.newPath("repository");
                            var failure =
                                    "cannot fetch %s from %s"
                                            .formatted(revision, withoutCredentials(url));
                            tools.outputOf(
                                    failure,
                                    List.of("git", "init", "--quiet", directory.toString()),
                                    Map.of());
                            tools.outputOf(
                                    failure,
                                    List.of(
                                            "git",
                                            "-C",
                                            directory.toString(),
                                            "fetch",
                                            "--quiet",
                                            "--depth=1",
                                            "--end-of-options",
                                            url,
                                            revision),
                                    Tools.ONLY_REMOTE_GIT);
                            return directory;
                        });
        return new SourceTree(clone).at("FETCH_HEAD", tools);
    }

    public static String withoutCredentials(String url) {
        return url.replaceFirst("://[^/]*@", "://");
    }

    /**
     * Resolves a path that a file of the tree names. It need not exist.
     *
     * @throws UserException if it leads outside
     */
    public Path resolve(Path directory, String name) throws IOException {
        var path = directory.resolve(name);
        var real = Files.exists(path) ? path.toRealPath() : path.normalize();
        if (!real.startsWith(root) || !path.normalize().startsWith(root)) {
            throw new UserException(
                    "%s in %s leads outside the repository".formatted(name, nameOf(directory)));
        }
        return real;
    }

    /**
     * Returns a file, or those below a directory, except Git's own.
     *
     * @throws UserException if a link leads outside
     */
    public Set<Path> files(Path path) throws IOException {
        var found = new TreeSet<Path>();
        add(path, found, new HashSet<>());
        return found;
    }

    private void add(Path path, Set<Path> found, Set<Path> visited) throws IOException {
        if (Files.isRegularFile(path)) {
            found.add(path);
        } else if (Files.isDirectory(path) && !path.endsWith(".git") && visited.add(path)) {
            try (var entries = Files.list(path)) {
                for (var entry : entries.toList()) {
                    add(resolve(path, String.valueOf(entry.getFileName())), found, visited);
                }
            }
        }
    }

    /** Returns a path from the root, for messages and for comparing trees. */
    public String nameOf(Path path) {
        var name = root.relativize(path).toString();
        return name.isEmpty() ? "." : name;
    }

    /** Returns a hash of the names and contents of files. */
    public String digest(Collection<Path> files) throws IOException {
        var text = new StringBuilder();
        for (var file : new TreeSet<>(files)) {
            text.append(nameOf(file)).append(Sha256.hexOfFile(file));
        }
        return Sha256.hex(text.toString());
    }
}
