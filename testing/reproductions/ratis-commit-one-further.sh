#!/usr/bin/env bash
# Raft lets a request commit no further than the last entry that it names or brings (figure 2 of the paper).
# A follower of Ratis commits one entry more where the request names no previous entry: it counts from index 0 instead of -1.
# The follower here has the entries 0 to 2 of its own leader, so nothing comes of it but the number.
# Live with it by lowering leaderCommit of such a request to its last entry before Ratis gets it.
# Kaptan lowers the request's commit index.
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
import java.util.List;
import java.util.concurrent.*;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.*;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.*;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** Plays the leader of one follower, and reads how far that has committed. */
public class Follower {

    private static final RaftPeer SELF = RaftPeer.newBuilder().setId("follower").build();
    private static final RaftPeer LEADER = RaftPeer.newBuilder().setId("leader").build();

    public static void main(String[] args) throws Exception {
        System.out.println("Ratis " + RaftServer.class.getPackage().getImplementationVersion());
        System.out.println("Expected with leaderCommit 2: the commit indexes -1, 0 and 1.");
        var seen = List.of(committedBy(0, 0), committedBy(0, 1), committedBy(1, 1));
        System.out.println("  no previous entry, no entries: " + seen.get(0));
        System.out.println("  no previous entry, entry 0:    " + seen.get(1));
        System.out.println("  previous entry 0, entry 1:     " + seen.get(2));
        var same = seen.equals(List.of(0L, 1L, 1L));
        System.out.println(same ? "Ratis behaves as described." : "CHANGED: Ratis does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static long committedBy(int first, int entries) throws Exception {
        var group = RaftGroup.valueOf(RaftGroupId.randomId(), SELF, LEADER);
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("log-" + first + "-" + entries)));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY.multiply(2));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        try (var server = RaftServer.newBuilder()
                .setServerId(SELF.getId()).setGroup(group).setProperties(properties).setStateMachine(new BaseStateMachine()).build()) {
            server.start();
            server.appendEntriesAsync(request(group, 0, 3, -1)).get(1, TimeUnit.MINUTES);
            server.appendEntriesAsync(request(group, first, entries, 2)).get(1, TimeUnit.MINUTES);
            return server.getDivision(group.getGroupId()).getRaftLog().getLastCommittedIndex();
        }
    }

    private static AppendEntriesRequestProto request(RaftGroup group, int first, int entries, long commit) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(1)
                .setLeaderCommit(commit)
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.getId().toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.getGroupId().toByteString())));
        if (first > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(first - 1));
        }
        for (int index = first; index < first + entries; index++) {
            var content = StateMachineLogEntryProto.newBuilder().setClientId(group.getGroupId().toByteString()).setCallId(index);
            request.addEntries(LogEntryProto.newBuilder().setTerm(1).setIndex(index).setStateMachineLogEntry(content));
        }
        return request.build();
    }
}
JAVA
java -Djava.util.logging.config.file=/dev/null --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp 'lib/*' Follower.java
