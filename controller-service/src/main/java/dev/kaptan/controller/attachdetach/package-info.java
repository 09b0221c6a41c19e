/**
 * Attaches CSI volumes to the nodes of their Pods, and detaches them when they are no longer used.
 * It only manages VolumeAttachments; each driver's external-attacher performs the operation.
 */
@NullMarked
package dev.kaptan.controller.attachdetach;

import org.jspecify.annotations.NullMarked;
