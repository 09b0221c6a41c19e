#!/usr/bin/env bash
# Jetty can run requests on virtual threads, so that slow ones do not use up its pool of platform threads.
# The first request of a TLS connection can escape that and hold a platform thread for as long as it takes.
# It does if the server offers ALPN (by which the two sides choose HTTP/1.1 or HTTP/2), the client does not use it,
# and the request arrives together with the end of the handshake.
# Live with it by giving the server a VirtualThreadPool, whose threads are all virtual.
# Kaptan uses a `VirtualThreadPool`.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=12.1.14

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>jetty</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > FirstRequest.java <<'JAVA'
import java.io.*;
import java.net.Socket;
import java.security.KeyStore;
import javax.net.ssl.*;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.*;
import org.eclipse.jetty.util.*;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.*;

/** Asks a server twice over one connection which kind of thread answers. */
public class FirstRequest {

    public static void main(String[] args) throws Exception {
        System.out.println("Jetty " + Jetty.VERSION + ", Java " + Runtime.version());
        var mixed = new QueuedThreadPool();
        mixed.setVirtualThreadsExecutor(VirtualThreads.getDefaultVirtualThreadsExecutor());
        var server = start(mixed);
        var offered = ask(server, "http/1.1");
        var silent = ask(server);
        server.stop();
        var remedy = start(new VirtualThreadPool());
        var remedied = ask(remedy);
        remedy.stop();

        System.out.println("Expected: virtual, virtual. Jetty's developers write that applications are called on virtual");
        System.out.println("threads once these are enabled (webtide.com, Jetty 12 Virtual Threads Support).");
        System.out.println("Threads of the first and the second request of a connection:");
        System.out.println("  QueuedThreadPool, client uses ALPN:      " + offered);
        System.out.println("  QueuedThreadPool, client without ALPN:   " + silent);
        System.out.println("  VirtualThreadPool, client without ALPN:  " + remedied);
        var same = offered.equals("virtual, virtual")
                && silent.equals("platform, virtual")
                && remedied.equals("virtual, virtual");
        System.out.println(same ? "Jetty behaves as described." : "CHANGED: Jetty does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static Server start(ThreadPool threads) throws Exception {
        var server = new Server(threads);
        var tls = new SslContextFactory.Server();
        tls.setKeyStorePath("keys.p12");
        tls.setKeyStorePassword("password");
        var alpn = new ALPNServerConnectionFactory("http/1.1");
        alpn.setDefaultProtocol("http/1.1");
        var connector = new ServerConnector(
                server, new SslConnectionFactory(tls, alpn.getProtocol()), alpn, new HttpConnectionFactory());
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                response.getHeaders().put("Thread", Thread.currentThread().isVirtual() ? "virtual" : "platform");
                Content.Sink.write(response, true, "", callback);
                return true;
            }
        });
        server.start();
        return server;
    }

    private static String ask(Server server, String... protocols) throws Exception {
        var port = ((ServerConnector) server.getConnectors()[0]).getLocalPort();
        try (var socket = (SSLSocket) trusting().createSocket(new Gathering(port), "localhost", port, true)) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(protocols);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            var answers = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            return answer(socket, answers) + ", " + answer(socket, answers);
        }
    }

    private static String answer(SSLSocket socket, BufferedReader answers) throws IOException {
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes());
        var thread = "no answer";
        for (var line = answers.readLine(); line != null && !line.isEmpty(); line = answers.readLine()) {
            if (line.startsWith("Thread: ")) {
                thread = line.substring("Thread: ".length());
            }
        }
        return thread;
    }

    private static SSLSocketFactory trusting() throws Exception {
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(new File("trust.p12"), "password".toCharArray()));
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    /** Sends what was written when an answer is awaited, so that handshake and request arrive together. */
    private static class Gathering extends Socket {
        private final ByteArrayOutputStream written = new ByteArrayOutputStream();

        Gathering(int port) throws IOException {
            super("127.0.0.1", port);
        }

        @Override
        public OutputStream getOutputStream() {
            return written;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            var wire = super.getOutputStream();
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int from, int length) throws IOException {
                    wire.write(written.toByteArray());
                    written.reset();
                    return super.read(bytes, from, length);
                }
            };
        }
    }
}
JAVA
keys=(-storetype PKCS12 -storepass password -alias server)
keytool -genkeypair "${keys[@]}" -keystore keys.p12 -keyalg EC -dname CN=localhost 2> /dev/null
keytool -exportcert "${keys[@]}" -keystore keys.p12 -file server.crt 2> /dev/null
keytool -importcert "${keys[@]}" -keystore trust.p12 -file server.crt -noprompt 2> /dev/null
java -cp 'lib/*' FirstRequest.java
