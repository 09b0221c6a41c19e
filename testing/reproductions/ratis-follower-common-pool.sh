#!/usr/bin/env bash
# Ratis has settings for the size of its server's thread pools, but a follower hands each batch of entries through a pool
# that is not its own: the common ForkJoinPool, which all code of the JVM shares and which has one thread on two cores.
# With raft.server.log.append-entries.compose.enabled=false it does not.
# Live with it by giving your own asynchronous work an executor, or by that setting.
# Kaptan keeps blocking work off that pool.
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

cat > Follower.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.util.*;
import java.util.concurrent.ForkJoinPool;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.*;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** Counts the tasks of the common pool while a group of two takes writes, one after the other. */
public class Follower {

    private static final int WRITES = 200;

    public static void main(String[] args) throws Exception {
        System.out.println("Ratis " + RaftServer.class.getPackage().getImplementationVersion());
        System.out.println("Expected: a server replicates on the threads that raft.server.threadpool.* describes.");
        long byDefault = commonTasks(new RaftProperties());
        System.out.println("  by default: " + byDefault + " tasks of the common pool for " + WRITES + " writes");
        var without = new RaftProperties();
        without.set("raft.server.log.append-entries.compose.enabled", "false");
        long switchedOff = commonTasks(without);
        System.out.println("  without append-entries.compose: " + switchedOff);
        var same = byDefault >= WRITES && switchedOff < WRITES / 4;
        System.out.println(same ? "Ratis behaves as described." : "CHANGED: Ratis does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static long commonTasks(RaftProperties settings) throws Exception {
        var group = RaftGroup.valueOf(RaftGroupId.randomId(), peer("a"), peer("b"));
        var servers = new ArrayList<RaftServer>();
        for (var peer : group.getPeers()) {
            servers.add(start(peer, group, new RaftProperties(settings)));
        }
        try (var client = RaftClient.newBuilder().setRaftGroup(group).setProperties(new RaftProperties()).build()) {
            client.io().send(Message.valueOf("first"));
            long before = ForkJoinPool.commonPool().getStealCount();
            for (int i = 0; i < WRITES; i++) {
                client.io().send(Message.valueOf("entry " + i));
            }
            Thread.sleep(500);
            return ForkJoinPool.commonPool().getStealCount() - before;
        } finally {
            for (var server : servers) {
                server.close();
            }
        }
    }

    private static RaftPeer peer(String name) throws Exception {
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:" + free.getLocalPort()).build();
        }
    }

    private static RaftServer start(RaftPeer peer, RaftGroup group, RaftProperties properties) throws Exception {
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(group.getGroupId() + "-" + peer.getId())));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND.multiply(2));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(4));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(properties, URI.create("tcp://" + peer.getAddress()).getPort());
        var server = RaftServer.newBuilder()
                .setServerId(peer.getId())
                .setGroup(group)
                .setProperties(properties)
                .setStateMachine(new BaseStateMachine())
                .build();
        server.start();
        return server;
    }
}
JAVA
java -Djava.util.logging.config.file=/dev/null --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp 'lib/*' Follower.java
