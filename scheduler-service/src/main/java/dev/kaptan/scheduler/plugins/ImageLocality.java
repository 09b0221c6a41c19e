package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.List;
import java.util.Map;

/**
 * Prefers Nodes that already have the Pod's images, weighted by image size. Each size is multiplied
 * by the fraction of Nodes that have the image, so that Pods with a rare image do not pile up on
 * one Node.
 */
public final class ImageLocality implements ScorePlugin {

    private static final long MEBIBYTE = 1L << 20;
    private static final long MIN_THRESHOLD = 23 * MEBIBYTE;
    private static final long MAX_CONTAINER_THRESHOLD = 1000 * MEBIBYTE;

    @Override
    public String name() {
        return "ImageLocality";
    }

    @Override
    public boolean appliesTo(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        for (String image : pod.demand().images()) {
            if (cluster.nodesByImage().containsKey(normalized(image))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        var feasible = CachedNode.of(nodes);
        List<String> images =
                pod.demand().images().stream().map(ImageLocality::normalized).toList();
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(images, feasible.get(i), cluster);
        }
        return scores;
    }

    private static long score(List<String> images, CachedNode node, ClusterSnapshot cluster) {
        Map<String, Long> there = node.description().images();
        long imageScore = 0;
        for (String image : images) {
            long size = there.getOrDefault(image, 0L);
            if (size > 0) {
                int nodes = cluster.nodesByImage().getOrDefault(image, 0);
                imageScore += size * nodes / cluster.nodes().size();
            }
        }
        long most = MAX_CONTAINER_THRESHOLD * images.size();
        long bounded = Math.clamp(imageScore, MIN_THRESHOLD, most);
        return MAX_SCORE * (bounded - MIN_THRESHOLD) / (most - MIN_THRESHOLD);
    }

    /** Appends {@code :latest} to an image without a tag or digest. */
    private static String normalized(String image) {
        return image.lastIndexOf(':') <= image.lastIndexOf('/') ? image + ":latest" : image;
    }
}
