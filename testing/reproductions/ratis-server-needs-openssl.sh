#!/usr/bin/env bash
# With one GrpcTlsConfig, the gRPC client of Ratis lets gRPC choose a TLS provider, but its server asks for OpenSSL.
# Where Netty's bundled library cannot be loaded, as in a native image without it, the client falls back to the JDK,
# and building the server throws UnsatisfiedLinkError. None of GrpcTlsConfig's constructors takes a provider.
# Live with it by GrpcTlsConfig.newBuilder().setSslProvider(SslProvider.JDK).
# Kaptan names the provider.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=3.3.0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>ratis</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

keytool -genkeypair -keyalg EC -alias peer -dname CN=localhost -keystore peer.p12 -storepass findings 2>/dev/null

cat > Tls.java <<'JAVA'
import java.io.File;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.*;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.*;
import org.apache.ratis.grpc.*;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.*;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.*;

public class Tls {

    private static final RaftPeer SELF = RaftPeer.newBuilder().setId("one").setAddress("127.0.0.1:0").build();
    private static final RaftGroup GROUP = RaftGroup.valueOf(RaftGroupId.randomId(), SELF);

    interface Part {
        AutoCloseable build(RaftProperties properties, Parameters parameters) throws Exception;
    }

    public static void main(String[] args) throws Exception {
        System.out.println("Ratis " + RaftServer.class.getPackage().getImplementationVersion() + ", OpenSSL available: " + OpenSsl.isAvailable());
        System.out.println("Expected: a client and a server with the same TLS configuration use the same provider.");
        var password = "findings".toCharArray();
        var store = KeyStore.getInstance(new File("peer.p12"), password);
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, password);
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        var key = keys.getKeyManagers()[0];
        var authority = trust.getTrustManagers()[0];
        var plain = new GrpcTlsConfig(key, authority, true);
        var onJdk = GrpcTlsConfig.newBuilder()
                .setKeyManager(key).setTrustManager(authority).setMutualTls(true).setSslProvider(SslProvider.JDK).build();
        Part client = (properties, parameters) ->
                RaftClient.newBuilder().setRaftGroup(GROUP).setProperties(properties).setParameters(parameters).build();
        Part server = (properties, parameters) -> RaftServer.newBuilder().setServerId(SELF.getId()).setGroup(GROUP)
                .setProperties(properties).setParameters(parameters).setStateMachine(new BaseStateMachine()).build();
        var seen = List.of(attempt("client", client, plain), attempt("server", server, plain), attempt("server with setSslProvider(JDK)", server, onJdk));
        var same = seen.equals(List.of("built", "UnsatisfiedLinkError", "built"));
        System.out.println(same ? "Ratis behaves as described." : "CHANGED: Ratis does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static String attempt(String name, Part part, GrpcTlsConfig tls) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("storage")));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        var parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(parameters, tls);
        var result = "built";
        try {
            part.build(properties, parameters).close();
        } catch (Throwable failure) {
            while (failure.getCause() != null && !(failure instanceof LinkageError)) {
                failure = failure.getCause();
            }
            result = failure.getClass().getSimpleName();
        }
        System.out.println("  " + name + ": " + result);
        return result;
    }
}
JAVA
# The jar without its C libraries.
mkdir unpacked && (cd unpacked && jar xf ../lib/ratis-thirdparty-misc-*.jar && rm -r META-INF/native ../lib/ratis-thirdparty-misc-*.jar)
java -Djava.util.logging.config.file=/dev/null --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -cp 'lib/*:unpacked' Tls.java
