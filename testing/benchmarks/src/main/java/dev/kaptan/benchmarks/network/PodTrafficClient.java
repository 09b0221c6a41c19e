package dev.kaptan.benchmarks.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Scanner;

/**
 * Reads commands from standard input, generates that traffic and prints the rate per second. A
 * command gives the pattern, address, port and milliseconds: {@code ROUND_TRIPS 10.96.0.1 80 1000}.
 */
public final class PodTrafficClient {

    private PodTrafficClient() {}

    public static void main(String[] args) throws IOException {
        try (var input = new Scanner(System.in)) {
            while (input.hasNext()) {
                var traffic = TrafficPattern.valueOf(input.next());
                var server = new InetSocketAddress(input.next(), input.nextInt());
                long begun = System.nanoTime();
                double count = traffic.until(begun + input.nextLong() * 1_000_000, server);
                System.out.println(count / ((System.nanoTime() - begun) / 1e9));
            }
        }
    }
}
