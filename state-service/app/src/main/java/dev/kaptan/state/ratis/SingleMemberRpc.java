package dev.kaptan.state.ratis;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;

import java.net.InetSocketAddress;
import java.util.Collection;

/**
 * The Ratis transport of a member without peers. It opens no port and starts no thread, which saves
 * half a second at startup and avoids loading Ratis' copy of Netty.
 */
final class SingleMemberRpc implements RaftServerRpc {

    /** The Ratis type of this transport. Ratis requires its name to equal its class name. */
    static final class SingleMemberRpcType implements RpcType {

        // Ratis calls this constructor reflectively.
        public SingleMemberRpcType() {}

        @Override
        public String name() {
            return SingleMemberRpcType.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            return new SingleMemberRpcFactory(this);
        }
    }

    private record SingleMemberRpcFactory(RpcType getRpcType) implements ServerFactory {
        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new SingleMemberRpc(getRpcType);
        }
    }

    private final RpcType type;

    private SingleMemberRpc(RpcType type) {
        this.type = type;
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    @Override
    public void start() {}

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved("localhost", 0);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    @Override
    public void handleException(RaftPeerId peer, Exception cause, boolean reconnect) {}

    @Override
    public void close() {}

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) {
        throw unsupported();
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) {
        throw unsupported();
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) {
        throw unsupported();
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("a single member has no peers");
    }
}
