#!/usr/bin/env bash
# On Linux, all of 127.0.0.0/8 is local, so a program can give each of its servers an address by mapping another range onto it.
# But an IPv4 socket of the JDK refuses every such address that ends in 255, with "Cannot assign requested address".
# The kernel accepts it, and so does the JDK's dual-stack socket. So one server in 256 fails. Avoid these addresses.
# Kaptan gives no LoadBalancer such an address.
#
# needs: Linux with IPv6, micromamba, python3
set -euo pipefail
version=25.0.2

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q --no-deps --override-channels -c conda-forge -p "$work/jdk" "openjdk=$version" >/dev/null

cat > Bind.java <<'JAVA'
import java.io.IOException;
import java.net.*;
import java.nio.channels.ServerSocketChannel;

public class Bind {
    public static void main(String[] args) {
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.valueOf(args[0]))) {
            socket.bind(new InetSocketAddress(args[1], 0));
            System.out.println("bound");
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }
}
JAVA
neighbor=$(jdk/bin/java Bind.java INET 127.96.65.254)
ipv4=$(jdk/bin/java Bind.java INET 127.96.65.255)
dual=$(jdk/bin/java Bind.java INET6 127.96.65.255)
kernel=$(python3 -c 'import socket; socket.socket().bind(("127.96.65.255", 0)); print("bound")')
jdk/bin/java --version | sed -n 1p
echo "Expected: bound each time."
echo "  127.96.65.254, IPv4 socket:       $neighbor"
echo "  127.96.65.255, IPv4 socket:       $ipv4"
echo "  127.96.65.255, dual-stack socket: $dual"
echo "  127.96.65.255, Python:            $kernel"
if [ "$neighbor $dual $kernel" = "bound bound bound" ] && [ "$ipv4" != bound ]; then
    echo "The JDK behaves as described."
else
    echo "CHANGED: the JDK does not behave as described."
    exit 1
fi
