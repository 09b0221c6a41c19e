#!/usr/bin/env bash
# Closing a fabric8 client on the JDK's transport can leave its connections open. It shuts down the executor of the JDK's HttpClient, but
# not that client, whose sockets and selector thread end only when it is garbage collected. A process that opens a client for each
# task holds their sockets until the next collection, and so does its API server. Seen: 5 and 9 of 10 stayed open.
# Kaptan shuts the JDK's client down itself.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=8.0.0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>fabric8</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>$version</version>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx-5</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > Connections.java <<'JAVA'
import io.fabric8.kubernetes.client.*;
import java.io.*;
import java.net.*;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the open connections of a server on loopback. */
public class Connections {
    static final int CLIENTS = 10;
    static final AtomicInteger open = new AtomicInteger();

    static void serve(Socket socket) {
        open.incrementAndGet();
        try (socket) {
            var request = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            for (String line; (line = request.readLine()) != null; ) {
                if (line.isEmpty()) {
                    socket.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes());
                }
            }
        } catch (IOException reset) {
            // It is closed, too.
        }
        open.decrementAndGet();
    }

    static int openAfterFiveSeconds() throws InterruptedException {
        Thread.sleep(5000);
        return open.get();
    }

    public static void main(String[] args) throws Exception {
        var server = new ServerSocket(0, CLIENTS, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    var socket = server.accept();
                    Thread.ofVirtual().start(() -> serve(socket));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        var config = new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:" + server.getLocalPort()).withHttp2Disable().build();
        for (int i = 0; i < CLIENTS; i++) {
            try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
                client.raw("/readyz");
            }
        }
        int afterClose = openAfterFiveSeconds();
        System.gc();
        int afterCollection = openAfterFiveSeconds();
        System.out.println("fabric8 " + Version.clientVersion());
        System.out.println("Expected: none of the connections of " + CLIENTS + " closed clients is open.");
        System.out.println("  after close():      " + afterClose);
        System.out.println("  after a collection: " + afterCollection);
        var asDescribed = afterClose > 0 && afterCollection == 0;
        System.out.println(asDescribed ? "fabric8 behaves as described." : "CHANGED: fabric8 does not behave as described.");
        System.exit(asDescribed ? 0 : 1);
    }
}
JAVA
java -Xms2g -Xmn1500m -XX:+UseSerialGC -XX:MetaspaceSize=512m -cp 'lib/*' Connections.java # no collection runs by itself
