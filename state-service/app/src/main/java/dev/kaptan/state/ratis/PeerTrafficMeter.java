package dev.kaptan.state.ratis;

import dev.kaptan.state.log.PeerTrafficStats;

import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.io.grpc.ClientStreamTracer;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerStreamTracer;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the bytes that this member exchanges with its peers. Ratis does not expose its outbound
 * connections, so a leader's replication traffic is counted from message sizes.
 */
final class PeerTrafficMeter implements PeerTrafficStats {

    private final LongAdder received = new LongAdder();
    private final LongAdder sent = new LongAdder();
    private final List<ProbeListener> listeners = new CopyOnWriteArrayList<>();

    @Override
    public long receivedBytes() {
        return received.sum();
    }

    @Override
    public long sentBytes() {
        return sent.sum();
    }

    @Override
    public void onProbe(ProbeListener listener) {
        listeners.add(listener);
    }

    void recordProbeSuccess(long member, long nanos) {
        listeners.forEach(each -> each.onSuccess(member, nanos));
    }

    void recordProbeFailure(long member) {
        listeners.forEach(each -> each.onFailure(member));
    }

    /** Counts a message from this leader to a follower. */
    void recordSent(MessageLite message) {
        sent.add(message.getSerializedSize());
    }

    /** Counts a message from a follower to this leader. */
    void recordReceived(MessageLite message) {
        received.add(message.getSerializedSize());
    }

    ServerStreamTracer.Factory serverTracerFactory() {
        return new ServerStreamTracer.Factory() {
            @Override
            public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                return new ServerStreamTracer() {
                    @Override
                    public void inboundWireSize(long bytes) {
                        received.add(bytes);
                    }

                    @Override
                    public void outboundWireSize(long bytes) {
                        sent.add(bytes);
                    }
                };
            }
        };
    }

    ClientStreamTracer.Factory clientTracerFactory() {
        return new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(
                    ClientStreamTracer.StreamInfo call, Metadata headers) {
                return new ClientStreamTracer() {
                    @Override
                    public void inboundWireSize(long bytes) {
                        received.add(bytes);
                    }

                    @Override
                    public void outboundWireSize(long bytes) {
                        sent.add(bytes);
                    }
                };
            }
        };
    }
}
