package dev.kaptan.dra.driver;

import dev.kaptan.dra.api.DRAPluginGrpc.DRAPluginImplBase;
import dev.kaptan.dra.api.Dra.Claim;
import dev.kaptan.dra.api.Dra.Device;
import dev.kaptan.dra.api.Dra.NodePrepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodePrepareResourcesRequest;
import dev.kaptan.dra.api.Dra.NodePrepareResourcesResponse;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourceResponse;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourcesRequest;
import dev.kaptan.dra.api.Dra.NodeUnprepareResourcesResponse;

import io.grpc.stub.StreamObserver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A DRA service in which each claim has one device: the variable {@code DEVICE}, set to the claim's
 * name. It writes a YAML CDI specification like upstream's library does.
 */
public final class FakeDraService extends DRAPluginImplBase {
    private final Path cdi;
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Set<String> hanging = ConcurrentHashMap.newKeySet();
    private volatile String error = "";

    /**
     * @param cdi the directory for CDI specifications
     */
    public FakeDraService(Path cdi) {
        this.cdi = cdi;
    }

    /** All calls so far, such as {@code prepare c1}. */
    public List<String> calls() {
        return List.copyOf(calls);
    }

    /** Stops responding for a claim. */
    public void hangOn(String claim) {
        hanging.add(claim);
    }

    /** Resumes responding for all claims. */
    public void recover() {
        hanging.clear();
    }

    /** Fails all preparations with this message; "" to succeed again. */
    public void failWith(String why) {
        error = why;
    }

    /** Returns the CDI specifications of the prepared devices. */
    public List<Path> preparedSpecs() throws IOException {
        try (var files = Files.list(cdi)) {
            return files.toList();
        }
    }

    private Path specification(Claim claim) {
        return cdi.resolve("variable-" + claim.getUid() + ".yaml");
    }

    private boolean hangs(Claim claim) {
        return hanging.contains(claim.getName());
    }

    @Override
    public void nodePrepareResources(
            NodePrepareResourcesRequest request,
            StreamObserver<NodePrepareResourcesResponse> observer) {
        var all = NodePrepareResourcesResponse.newBuilder();
        for (var claim : request.getClaimsList()) {
            calls.add("prepare " + claim.getName());
            if (hangs(claim)) {
                return;
            }
            all.putClaims(claim.getUid(), prepare(claim));
        }
        observer.onNext(all.build());
        observer.onCompleted();
    }

    private NodePrepareResourceResponse prepare(Claim claim) {
        if (!error.isEmpty()) {
            return NodePrepareResourceResponse.newBuilder().setError(error).build();
        }
        write(
                specification(claim),
                """
                cdiVersion: 0.6.0
                kind: variable.example/device
                devices:
                - name: "%s"
                  containerEdits:
                    env:
                    - DEVICE=%s
                """
                        .formatted(claim.getUid(), claim.getName()));
        return NodePrepareResourceResponse.newBuilder()
                .addDevices(
                        Device.newBuilder()
                                .setPoolName("pool")
                                .setDeviceName("d")
                                .addCdiDeviceIds("variable.example/device=" + claim.getUid()))
                .build();
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void nodeUnprepareResources(
            NodeUnprepareResourcesRequest request,
            StreamObserver<NodeUnprepareResourcesResponse> observer) {
        var all = NodeUnprepareResourcesResponse.newBuilder();
        for (var claim : request.getClaimsList()) {
            calls.add("unprepare " + claim.getName());
            if (hangs(claim)) {
                return;
            }
            try {
                Files.deleteIfExists(specification(claim));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            all.putClaims(claim.getUid(), NodeUnprepareResourceResponse.getDefaultInstance());
        }
        observer.onNext(all.build());
        observer.onCompleted();
    }
}
