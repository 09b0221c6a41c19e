package dev.kaptan.cli.config;

import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.cli.startup.StartupProgress;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.runtime.host.KernelRoutes;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides which addresses a cluster's Services have: those that it was made with, for a new cluster
 * some that nothing else on the machine uses. The data directory remembers them in {@code
 * service-cidr}.
 *
 * @param claims of the clusters of this machine; an ordinary user's clusters see only each other's,
 *     and the routes of those that have run since the machine started
 */
public record ServiceCidrAllocator(Path dataDirectory, CidrClaims claims) {

    /** Upstream's usual range and those behind it, each with room for load balancers. */
    private static final List<Cidr> CANDIDATES =
            IntStream.iterate(96, i -> i < 128, i -> i + 2)
                    .mapToObj(i -> Cidr.parse("10." + i + ".0.0/15"))
                    .toList();

    private static final String SHARED =
            "Another cluster of this machine has the same addresses of Services (%s), and may"
                    + " answer for them: start one of the two over with ./kaptan reset";

    public static ServiceCidrAllocator of(Path dataDirectory) {
        var machine = Path.of("/var/lib");
        var shared =
                Files.isWritable(machine)
                        ? machine.resolve("kaptan")
                        : Path.of(System.getProperty("user.home"), ".local/state/kaptan");
        return new ServiceCidrAllocator(
                dataDirectory.toAbsolutePath().normalize(),
                new CidrClaims(shared.resolve("service-ranges")));
    }

    /**
     * @param etcd an external store, which may have a cluster already
     * @throws StartupException if no range is free, or the store or the directory cannot be used
     */
    public ServiceNetwork choose(@Nullable StoreEndpoints etcd) {
        try {
            var known = known();
            if (known == null) {
                known = etcd == null ? null : stored(etcd);
            }
            if (known == null) {
                known = free();
            }
            if (!keep(known)) {
                new StartupProgress(dataDirectory).tell(SHARED.formatted(known.services()));
            }
            return known;
        } catch (IOException e) {
            throw new StartupException(
                    "%s cannot be used: %s".formatted(dataDirectory, e.getMessage()), e);
        }
    }

    /** Null for a new cluster. Those of before there was a choice have the usual network. */
    private @Nullable ServiceNetwork known() throws IOException {
        var written = written();
        if (written != null) {
            return written;
        }
        boolean old =
                Files.exists(dataDirectory.resolve("pki/ca.crt"))
                        || new StoreMembersFile(dataDirectory).recorded() > 0;
        return old ? ServiceNetwork.USUAL : null;
    }

    public @Nullable ServiceNetwork written() throws IOException {
        var text = Files.exists(file()) ? Files.readString(file()).strip() : "";
        return text.isEmpty() ? null : new ServiceNetwork(Cidr.parse(text));
    }

    private static @Nullable ServiceNetwork stored(StoreEndpoints etcd) throws IOException {
        try (var client = StoreClient.of(etcd)) {
            return ServiceNetwork.of(client.value(ServiceNetwork.API_KEY));
        }
    }

    private ServiceNetwork free() throws IOException {
        var range = claims.takeFirst(CANDIDATES, KernelRoutes.read(), dataDirectory);
        if (range == null) {
            throw new StartupException(
                    "no range of addresses from 10.96.0.0 to 10.127.255.255 is free for Services:"
                            + " remove a cluster or a network that has one",
                    null);
        }
        return ServiceNetwork.from(range.first());
    }

    /**
     * Remembers the network of the cluster's store.
     *
     * @return false if another cluster of this machine has it as well
     */
    public boolean keep(ServiceNetwork network) throws IOException {
        if (!network.equals(written())) {
            Files.createDirectories(dataDirectory);
            var scratch = dataDirectory.resolve("service-cidr.new");
            Files.writeString(scratch, network.services() + "\n");
            Files.move(scratch, file(), StandardCopyOption.REPLACE_EXISTING);
        }
        return claims.take(network.services(), dataDirectory);
    }

    /**
     * Gives the network to other clusters.
     *
     * @return its ranges; none if another cluster has them as well, or there is nothing to give
     */
    public List<String> release() throws IOException {
        var network = written();
        return network != null && claims.release(network.services(), dataDirectory)
                ? network.ranges()
                : List.of();
    }

    /** Whether no cluster that is known on this machine has a network. */
    public boolean isLast() {
        return claims.isEmpty();
    }

    private Path file() {
        return dataDirectory.resolve("service-cidr");
    }
}
