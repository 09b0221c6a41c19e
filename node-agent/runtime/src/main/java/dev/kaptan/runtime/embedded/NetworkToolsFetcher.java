package dev.kaptan.runtime.embedded;

import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.host.FileTrees;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fetches the programs that Services and NetworkPolicies need and the host lacks: {@code nft},
 * {@code ip}, {@code bridge}, {@code iptables} and, without root, {@code pasta}. They come from the
 * host's apt mirror and are unpacked, not installed. Works with any container engine, and without
 * root.
 */
public final class NetworkToolsFetcher {

    private static final String PASTA = "pasta";

    /** The Debian package that provides each program. */
    private static final Map<String, String> PACKAGES =
            Map.of(
                    "nft",
                    "nftables",
                    "ip",
                    "iproute2",
                    "bridge",
                    "iproute2",
                    "iptables",
                    "iptables",
                    PASTA,
                    "passt");

    private static final String FAILURE = "failure";

    /** Exists if the distribution has no package of pasta, as Ubuntu 22.04. */
    private static final String NO_PASTA = "no-pasta";

    private final boolean needsUplink;
    private final Path directory;
    private final Predicate<String> hostHas;
    private final List<String> aptSettings;

    /** Creates a fetcher that stores the programs in the directory from {@link #directory}. */
    public NetworkToolsFetcher(Path directory) {
        this(directory, EngineBinaries::hostHas, List.of(), Rootless.isEntered());
    }

    NetworkToolsFetcher(
            Path directory,
            Predicate<String> hostHas,
            List<String> aptSettings,
            boolean needsUplink) {
        this.needsUplink = needsUplink;
        this.directory = directory;
        this.hostHas = hostHas;
        this.aptSettings = aptSettings;
    }

    /** Returns the tools directory inside a cluster's engine directory. */
    public static Path directory(Path engineDirectory) {
        return engineDirectory.resolve(EngineDirectoryLayout.TOOLS);
    }

    /**
     * Returns the directory of the fetched programs, which may not exist. Search it before the
     * host's {@code PATH}.
     */
    public Path bin() {
        return directory.resolve("bin");
    }

    PackageDirectory packages() {
        return new PackageDirectory(directory.resolve("programs"));
    }

    /** Returns whether a program is missing and apt is available to fetch it. */
    public boolean needsFetch() {
        return needed().anyMatch(name -> !hostHas.test(name) && !isFetched(name))
                && AptPackageFetcher.available();
    }

    private Stream<String> needed() {
        return PACKAGES.keySet().stream()
                .filter(name ->
                        !name.equals(PASTA)
                                || (needsUplink && Files.notExists(directory.resolve(NO_PASTA))));
    }

    private boolean isFetched(String name) {
        return hasWrapper(name) && Files.isDirectory(packages().path());
    }

    private boolean hasWrapper(String name) {
        return Files.exists(bin().resolve(name));
    }

    /** Returns why the last fetch failed; null if it succeeded or none was attempted. */
    public @Nullable String failure() {
        try {
            return Files.readString(directory.resolve(FAILURE));
        } catch (IOException none) {
            return null;
        }
    }

    /**
     * Fetches the programs. If apt fails, {@link #failure} has the reason.
     *
     * @param progress receives a message for each slow step
     */
    public void fetch(Consumer<String> progress) throws IOException, InterruptedException {
        try (var lock = DirectoryLock.acquire(directory)) {
            installAvailable(new AptPackageFetcher(packages().downloads(), progress, aptSettings));
            Files.deleteIfExists(directory.resolve(FAILURE));
        } catch (ContainerRuntimeException failure) {
            DurableFiles.write(directory.resolve(FAILURE), String.valueOf(failure.getMessage()));
        }
    }

    /** The lack of pasta must not cost the other tools. */
    private void installAvailable(AptPackageFetcher apt) throws IOException {
        try {
            install(apt);
        } catch (ContainerRuntimeException failure) {
            var offered = apt.candidates(PACKAGES.values());
            if (needed().noneMatch(PASTA::equals)
                    || offered.isEmpty()
                    || offered.containsKey(PACKAGES.get(PASTA))
                    || !apt.hasOwnLists()) {
                throw failure;
            }
            DurableFiles.write(directory.resolve(NO_PASTA), "");
            if (needsFetch()) {
                install(apt);
            }
        }
    }

    /**
     * Unpacks the tools and writes their wrapper scripts. The caller must hold the directory lock.
     */
    void install(AptPackageFetcher apt) throws IOException {
        var names =
                needed().filter(name -> hasWrapper(name) || !hostHas.test(name)).sorted().toList();
        var desired =
                new DebianPackageSet(
                        "network tools (" + String.join(", ", names) + ")",
                        names.stream().map(PACKAGES::get).distinct().toList());
        var home = packages().path();
        try {
            apt.unpack(desired, packages().stage(), home);
            packages().swap();
        } finally {
            FileTrees.delete(packages().staging());
        }
        for (var name : names) {
            WrapperScriptWriter.write(bin().resolve(name), home, home);
        }
        packages().cleanUp();
    }
}
