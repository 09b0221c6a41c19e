#!/usr/bin/env bash
# A Ratis group can take in a server as a listener, which copies the log and has no vote, and make it a voter later.
# The leader that does both never tells the server that its start is over.
# Until another server leads, the new voter neither becomes leader nor helps to elect one, though Ratis reports success
# and the server calls itself a follower. A group that went from two voters to three is then no safer than before.
# Live with it by transferring leadership to another of the old voters after the change.
# Kaptan marks new voters as caught up.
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

cat > Promotion.java <<'JAVA'
import java.io.File;
import java.net.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.*;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.ratis.server.*;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** Makes a listener a voter of a group of two, and asks it to lead. */
public class Promotion {

    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    public static void main(String[] args) throws Exception {
        var a = peer("a");
        var b = peer("b");
        var c = peer("c");
        var group = RaftGroup.valueOf(GROUP, a, b);
        var servers = List.of(start(a, group), start(b, group), start(c, RaftGroup.valueOf(GROUP)));
        String first;
        String later;
        try (var client = RaftClient.newBuilder().setRaftGroup(group).setProperties(new RaftProperties()).build()) {
            System.out.println("Ratis " + RaftServer.class.getPackage().getImplementationVersion());
            System.out.println("Expected: a voter that has the whole log can become leader (Raft dissertation, section 3.10).");
            var added = client.admin().setConfiguration(List.of(a, b), List.of(c)).isSuccess();
            var promoted = client.admin().setConfiguration(List.of(a, b, c)).isSuccess();
            var division = servers.getLast().getDivision(GROUP);
            while (division.getInfo().getCurrentRole() != RaftPeerRole.FOLLOWER) {
                Thread.sleep(100);
            }
            System.out.println("  c was added as a listener: " + added + ", made a voter: " + promoted
                    + ", calls itself " + division.getInfo().getCurrentRole());
            first = transfer(client, c);
            var other = servers.getFirst().getDivision(GROUP).getInfo().isLeader() ? b : a;
            transfer(client, other);
            later = transfer(client, c);
        }
        var same = first.endsWith("TIMED_OUT(10s)") && later.equals("done");
        System.out.println(same ? "Ratis behaves as described." : "CHANGED: Ratis does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static String transfer(RaftClient client, RaftPeer peer) throws Exception {
        var answer = "done";
        try {
            client.admin().transferLeadership(peer.getId(), 10_000);
        } catch (TransferLeadershipException refused) {
            answer = refused.getMessage();
        }
        System.out.println("  transfer of leadership to " + peer.getId() + ": " + answer);
        return answer;
    }

    private static RaftPeer peer(String name) throws Exception {
        try (var free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:" + free.getLocalPort()).build();
        }
    }

    private static RaftServer start(RaftPeer peer, RaftGroup group) throws Exception {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File(peer.getId().toString())));
        // Long enough that no busy machine causes an election by itself.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(4, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(6, TimeUnit.SECONDS));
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
    -cp 'lib/*' Promotion.java
