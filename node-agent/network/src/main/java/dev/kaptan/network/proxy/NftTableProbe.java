package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Detects that a firewall reload has removed the nftables table. The table drops one datagram on
 * loopback, which makes {@code sendto} fail with EPERM. A check therefore costs one system call and
 * needs neither privileges nor {@code nft}.
 */
public final class NftTableProbe implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NftTableProbe.class);

    /** The discard service (RFC 863). */
    private static final int PORT = 9;

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /**
     * How often in a row a missing table is reported. The limit is needed because the probe never
     * finds the table if the container engine is on another host.
     */
    private static final int MAX_REPORTS_IN_A_ROW = 3;

    private final InetSocketAddress target;
    private final DatagramChannel channel;
    private final int payload;
    private volatile Runnable otherCheck = () -> {};

    private NftTableProbe(IpFamily family, String table) throws IOException {
        this.target = new InetSocketAddress(IpAddresses.loopback(family), PORT);
        this.payload = table.hashCode();
        this.channel =
                DatagramChannel.open(
                                family.select(
                                        StandardProtocolFamily.INET, StandardProtocolFamily.INET6))
                        .bind(new InetSocketAddress(target.getAddress(), 0));
    }

    /** Opens a probe in the network namespace of the calling thread. */
    public static NftTableProbe open(IpFamily family, String table) throws IOException {
        return new NftTableProbe(family, table);
    }

    /** Runs another check of the host with each probe, which saves an idle agent a wake-up. */
    public void alsoRun(Runnable check) {
        otherCheck = check;
    }

    /**
     * Checks for the table in the background until this probe is closed.
     *
     * @param expected returns whether the table has been written and should exist
     * @param onLoss called when the table should exist but is missing
     */
    public void start(BooleanSupplier expected, Runnable onLoss) {
        BlockingIoThreads.builder().name("table-probe").start(() -> run(expected, onLoss));
    }

    /**
     * Returns the nftables rule that drops the probe's datagrams, which shows that the table
     * exists. The payload tells the clusters of a host apart.
     */
    static String rule(IpFamily family, String table) {
        return "ip daddr %s udp dport %d @th,64,32 0x%08x drop"
                .formatted(IpAddresses.loopback(family), PORT, table.hashCode());
    }

    private void run(BooleanSupplier expected, Runnable onLoss) {
        try {
            for (int reports = 0; channel.isOpen(); Thread.sleep(INTERVAL)) {
                otherCheck.run();
                if (!expected.getAsBoolean() || isDropped()) {
                    reports = 0;
                } else if (reports < MAX_REPORTS_IN_A_ROW) {
                    reports++;
                    LOG.warn("the nftables rules of this cluster were removed; writing them again");
                    onLoss.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the table exists. */
    public boolean isDropped() {
        try {
            channel.send(ByteBuffer.allocate(Integer.BYTES).putInt(0, payload), target);
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
