package dev.kaptan.agent.volume;

import dev.kaptan.agent.csi.CsiMounter;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.ResourceFieldResolver;

/** Where the volume plugins get the contents of volumes from, other than ConfigMaps and Secrets. */
public record VolumeBackends(
        ResourceFieldResolver resources,
        ProjectedTokenCache tokens,
        CertificateProjector certificates,
        PersistentVolumeReader claims,
        CsiMounter drivers,
        ImageVolumeStore images) {}
