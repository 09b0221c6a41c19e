package dev.kaptan.runtime.embedded;

import dev.kaptan.runtime.adapter.ProcessResult;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Programs from the machine's own package mirror, through apt, which checks their signatures. They
 * are unpacked, not installed: neither dpkg's records nor the system's folders change.
 */
final class AptPackageFetcher {

    /** A line of {@code APT::Status-Fd} (apt's README.progress-reporting), with the percentage. */
    private static final Pattern STATUS = Pattern.compile("dlstatus:[^:]*:(\\d+)\\b.*");

    /** A line of {@code --print-uris}: address, file, size and digest. */
    private static final Pattern FILE = Pattern.compile("'[^']+' (\\S+\\.deb) \\d+ .*");

    /** A line of {@code apt-cache policy}. */
    private static final Pattern CANDIDATE = Pattern.compile(" +Candidate: (\\d\\S*)");

    private static final int STEP = 20;

    private final Path work;
    private final Consumer<String> progress;
    private final List<String> settings;

    /** The options for package lists of our own; empty while those of the host are used. */
    private List<String> lists = List.of();

    /**
     * @param work for what is fetched; a later call goes on with what it finds there
     */
    AptPackageFetcher(Path work, Consumer<String> progress) {
        this(work, progress, List.of());
    }

    /**
     * @param settings of apt that replace the machine's, each as {@code NAME=VALUE}
     */
    AptPackageFetcher(Path work, Consumer<String> progress, List<String> settings) {
        this.work = work;
        this.progress = progress;
        this.settings = List.copyOf(settings);
    }

    static boolean available() {
        return ProcessResult.of("apt-get", "--version").succeeded()
                && ProcessResult.of("dpkg-deb", "--version").succeeded();
    }

    /**
     * Unpacks the engine's packages below a directory.
     *
     * @param home where that directory will be when the programs run
     */
    void unpackInto(Path target, Path home) throws IOException {
        unpackEngine(!EngineBinaries.machineHasIptables(), target, home);
    }

    void unpackEngine(boolean withIptables, Path target, Path home) throws IOException {
        unpack(PackageSet.engine(withIptables), target, home);
        if (withIptables) {
            WrapperScripts.write(target.resolve("bin/iptables"), target, home);
        }
    }

    /** Unpacks packages below a directory, and records their versions there. */
    void unpack(PackageSet packages, Path target, Path home) throws IOException {
        createFolders();
        var archives = fetch(packages);
        for (var archive : archives) {
            var file = work.resolve("archives").resolve(archive).toString();
            EngineSetupErrors.requireUnpacked(ProcessResult.of("dpkg-deb", "-x", file, target.toString()), home);
        }
        new PackageDirectory(target).record(archives);
    }

    private void createFolders() throws IOException {
        for (var folder : List.of("archives/partial", "lists/partial")) {
            Files.createDirectories(work.resolve(folder));
        }
    }

    /**
     * Returns the names of the files. The machine's lists of packages may be missing or name files
     * that the mirror has no more.
     */
    private List<String> fetch(PackageSet packages) throws IOException {
        var result = download(packages);
        var archives = result.succeeded() ? wanted(packages) : List.<String>of();
        if (isComplete(packages, archives)) {
            return archives;
        }
        if (lists.isEmpty()) {
            var refresh = refreshLists();
            result = refresh.succeeded() ? download(packages) : refresh;
        }
        if (!result.succeeded()) {
            throw EngineSetupErrors.notFetched(packages, result, work);
        }
        return wanted(packages);
    }

    /** apt skips an installed package that its lists do not have, and still succeeds. */
    private static boolean isComplete(PackageSet packages, List<String> archives) {
        return packages.names().stream()
                .allMatch(name -> archives.stream().anyMatch(file -> file.startsWith(name + "_")));
    }

    private ProcessResult download(PackageSet packages) {
        return apt("apt-get", lists, install(packages), new DownloadProgress(packages));
    }

    /** Fetches package lists of our own, which all later calls use if this succeeds. */
    ProcessResult refreshLists() throws IOException {
        createFolders();
        var own = List.of("-o", "Dir::State::lists=" + work.resolve("lists"));
        progress.accept("asking the package mirror what it has");
        var update =
                apt(
                        "apt-get",
                        own,
                        List.of("-o", "APT::Update::Error-Mode=any", "update"),
                        line -> {});
        if (update.succeeded()) {
            lists = own;
        }
        return update;
    }

    /**
     * The versions that apt would install, by package; needs no network. Omits unknown packages.
     */
    Map<String, String> candidates(Collection<String> names) {
        var arguments = Stream.concat(Stream.of("policy"), names.stream()).toList();
        var candidates = new HashMap<String, String>();
        var name = "";
        for (var line : apt("apt-cache", lists, arguments, line -> {}).lines()) {
            var candidate = CANDIDATE.matcher(line);
            if (candidate.matches()) {
                candidates.put(name, candidate.group(1));
            } else if (!line.startsWith(" ") && line.endsWith(":")) {
                name = line.substring(0, line.indexOf(':'));
            }
        }
        return candidates;
    }

    static boolean isOlder(String version, String other) {
        return !version.equals(other)
                && ProcessResult.of("dpkg", "--compare-versions", version, "lt", other).succeeded();
    }

    /**
     * The names of the files that belong together. Those of an older release may lie beside them,
     * from an attempt that was broken off: apt would fetch none of these where it found no files.
     */
    private List<String> wanted(PackageSet packages) {
        var options = new ArrayList<>(lists);
        options.addAll(List.of("-o", "Dir::Cache::archives=" + work.resolve("none")));
        options.add("--print-uris");
        var printed = apt("apt-get", options, install(packages), line -> {});
        if (!printed.succeeded()) {
            throw EngineSetupErrors.notFetched(packages, printed, work);
        }
        return files(printed.lines());
    }

    static List<String> files(List<String> printed) {
        return printed.stream()
                .map(FILE::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .toList();
    }

    private static List<String> install(PackageSet packages) {
        var command =
                new ArrayList<>(
                        List.of(
                                "install",
                                "--yes",
                                "--download-only",
                                "--reinstall",
                                "--no-install-recommends",
                                "--allow-change-held-packages"));
        command.addAll(packages.names());
        return command;
    }

    /**
     * Nothing is installed, so apt's locks, which an upgrade of the system may hold, are not
     * needed.
     */
    private ProcessResult apt(
            String program, List<String> options, List<String> arguments, Consumer<String> onLine) {
        var command =
                new ArrayList<>(
                        List.of(
                                program,
                                "-o",
                                "Debug::NoLocking=1",
                                "-o",
                                "Dir::Cache::archives=" + work.resolve("archives"),
                                "-o",
                                "Dir::Cache::pkgcache=",
                                "-o",
                                "Dir::Cache::srcpkgcache=",
                                "-o",
                                "APT::Sandbox::User=root",
                                "-o",
                                "APT::Status-Fd=1",
                                "-o",
                                "Acquire::Retries=2",
                                "-o",
                                "Acquire::http::Timeout=20",
                                "-o",
                                "Acquire::https::Timeout=20"));
        var authorities = System.getenv("SSL_CERT_FILE"); // which apt does not read
        if (authorities != null && Files.isReadable(Path.of(authorities))) {
            command.addAll(List.of("-o", "Acquire::https::CaInfo=" + authorities));
        }
        settings.forEach(setting -> command.addAll(List.of("-o", setting)));
        command.addAll(options);
        command.addAll(arguments);
        return ProcessResult.of(Map.of("DEBIAN_FRONTEND", "noninteractive"), onLine, command);
    }

    /** Tells how far a download is, in steps. */
    private final class DownloadProgress implements Consumer<String> {
        private final PackageSet packages;
        private int told = -STEP;

        DownloadProgress(PackageSet packages) {
            this.packages = packages;
        }

        @Override
        public void accept(String line) {
            var status = STATUS.matcher(line);
            if (status.matches() && Integer.parseInt(status.group(1)) >= told + STEP) {
                told = Integer.parseInt(status.group(1));
                progress.accept("fetching " + packages.description() + ": " + told + " %");
            }
        }
    }
}
