package dev.kaptan.runtime.embedded;

import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
 * Downloads programs from the host's package mirror through apt, which verifies their signatures.
 * The packages are unpacked, not installed, so dpkg's database and the system directories are
 * unchanged.
 */
final class AptPackageFetcher {

    /** Matches a download status line of {@code APT::Status-Fd} and captures the percentage. */
    private static final Pattern STATUS = Pattern.compile("dlstatus:[^:]*:(\\d+)\\b.*");

    /** Matches a line of {@code apt-get --print-uris} and captures the .deb file name. */
    private static final Pattern FILE = Pattern.compile("'[^']+' (\\S+\\.deb) \\d+ .*");

    /** Matches the {@code Candidate} line of {@code apt-cache policy} and captures the version. */
    private static final Pattern CANDIDATE = Pattern.compile(" +Candidate: (\\d\\S*)");

    private static final int STEP = 20;

    /** apt's own timeout applies separately to each file and each retry. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(12);

    private static final ProcessResult STALLED =
            new ProcessResult(
                    1, List.of("nothing has arrived for " + STALL_TIMEOUT.toSeconds() + " s"));

    private final Path work;
    private final Consumer<String> progress;
    private final List<String> settings;

    /**
     * The apt options that select Kaptan's own package lists. Empty while the host's lists are
     * used.
     */
    private List<String> lists = List.of();

    /**
     * Creates the fetcher.
     *
     * @param work the download directory; files already there are reused
     */
    AptPackageFetcher(Path work, Consumer<String> progress) {
        this(work, progress, List.of());
    }

    /** Creates a fetcher with apt settings ({@code NAME=VALUE}) that override the host's. */
    AptPackageFetcher(Path work, Consumer<String> progress, List<String> settings) {
        this.work = work;
        this.progress = progress;
        this.settings = List.copyOf(settings);
    }

    static boolean available() {
        return Program.of("apt-get", "--version").run().succeeded()
                && Program.of("dpkg-deb", "--version").run().succeeded();
    }

    /**
     * Unpacks the container engine's packages into {@code target}.
     *
     * @param home the path that {@code target} is moved to before the programs run
     */
    void unpackInto(Path target, Path home) throws IOException {
        unpackEngine(!EngineBinaries.hostHasIptables(), target, home);
    }

    void unpackEngine(boolean withIptables, Path target, Path home) throws IOException {
        unpack(DebianPackageSet.engine(withIptables), target, home);
        if (withIptables) {
            WrapperScriptWriter.write(target.resolve("bin/iptables"), target, home);
            WrapperScriptWriter.write(target.resolve("bin/ip6tables"), target, home);
        }
    }

    /** Unpacks packages into a directory, and records their versions there. */
    void unpack(DebianPackageSet packages, Path target, Path home) throws IOException {
        createDirectories();
        var archives = fetch(packages);
        for (var archive : archives) {
            var file = work.resolve("archives").resolve(archive).toString();
            EngineSetupErrors.requireUnpacked(
                    Program.of("dpkg-deb", "-x", file, target.toString()).run(), home);
        }
        new PackageDirectory(target).record(archives);
    }

    private void createDirectories() throws IOException {
        for (var folder : List.of("archives/partial", "lists/partial")) {
            Files.createDirectories(work.resolve(folder));
        }
    }

    /**
     * Downloads the packages and returns the archive file names. Retries with fresh package lists
     * if the host's are missing or stale.
     */
    private List<String> fetch(DebianPackageSet packages) throws IOException {
        var result = download(packages);
        var archives = result.succeeded() ? requiredArchives(packages) : List.<String>of();
        if (isComplete(packages, archives)) {
            return archives;
        }
        if (lists.isEmpty() && !result.equals(STALLED)) {
            var refresh = refreshLists();
            // One dead source fails the update, although the others may have the packages.
            lists = ownLists();
            result = download(packages);
            if (!refresh.succeeded()
                    && !(result.succeeded() && isComplete(packages, requiredArchives(packages)))) {
                lists = List.of();
                result = refresh;
            }
        }
        if (!result.succeeded()) {
            throw EngineSetupErrors.notFetched(packages, result, work);
        }
        return requiredArchives(packages);
    }

    /**
     * Returns whether every package has an archive. apt silently skips a package that is installed
     * but missing from its package lists.
     */
    private static boolean isComplete(DebianPackageSet packages, List<String> archives) {
        return packages.names().stream()
                .allMatch(name -> archives.stream().anyMatch(file -> file.startsWith(name + "_")));
    }

    private ProcessResult download(DebianPackageSet packages) {
        return apt("apt-get", lists, install(packages), new DownloadProgress(packages));
    }

    /**
     * Downloads a private copy of the apt package lists. If that succeeds, later calls use it
     * instead of the host's.
     */
    ProcessResult refreshLists() throws IOException {
        createDirectories();
        var own = ownLists();
        progress.accept("updating the package lists");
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

    /** Returns whether it has fetched the package lists, which are then current. */
    boolean hasOwnLists() {
        return !lists.isEmpty();
    }

    private List<String> ownLists() {
        return List.of("-o", "Dir::State::lists=" + work.resolve("lists"));
    }

    /**
     * Returns the version that apt would install for each known package, without using the network.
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
                && Program.of("dpkg", "--compare-versions", version, "lt", other).run().succeeded();
    }

    /**
     * Returns the .deb file names that the packages need. It asks apt instead of listing the
     * download directory, which may contain older versions.
     */
    private List<String> requiredArchives(DebianPackageSet packages) {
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

    private static List<String> install(DebianPackageSet packages) {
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
     * Runs an apt command without apt's locks, which are not needed because nothing is installed.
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
        var authorities = System.getenv("SSL_CERT_FILE"); // apt does not read this variable itself
        if (authorities != null && Files.isReadable(Path.of(authorities))) {
            command.addAll(List.of("-o", "Acquire::https::CaInfo=" + authorities));
        }
        settings.forEach(setting -> command.addAll(List.of("-o", setting)));
        command.addAll(options);
        command.addAll(arguments);
        var watch = new StallWatch();
        var result =
                Program.of(command)
                        .environment(Map.of("DEBIAN_FRONTEND", "noninteractive"))
                        .onLine(onLine.andThen(watch))
                        .timeout(Program.LONG_TIMEOUT)
                        .run();
        return watch.stalled ? STALLED : result;
    }

    /** Ends apt if its status, which it repeats twice a second, shows no progress. */
    private static final class StallWatch implements Consumer<String> {

        private String last = "";
        private long since;
        private volatile boolean stalled;

        @Override
        public void accept(String line) {
            if (!STATUS.matcher(line).matches()) {
                return;
            }
            var percent = line.split(":", 4)[2];
            if (!percent.equals(last)) {
                last = percent;
                since = System.nanoTime();
            } else if (System.nanoTime() - since > STALL_TIMEOUT.toNanos()) {
                stalled = true;
                throw new IllegalStateException("apt has stalled");
            }
        }
    }

    /** Reports download progress in steps. */
    private final class DownloadProgress implements Consumer<String> {
        private final DebianPackageSet packages;
        private int reportedPercent = -STEP;

        DownloadProgress(DebianPackageSet packages) {
            this.packages = packages;
        }

        @Override
        public void accept(String line) {
            var status = STATUS.matcher(line);
            if (status.matches() && Integer.parseInt(status.group(1)) >= reportedPercent + STEP) {
                reportedPercent = Integer.parseInt(status.group(1));
                progress.accept(
                        "fetching " + packages.description() + ": " + reportedPercent + " %");
            }
        }
    }
}
