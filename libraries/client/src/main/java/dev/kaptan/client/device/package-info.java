/** What Pods and ResourceClaims say of each other (KEP-4381), and how that is written. */
@NullMarked
package dev.kaptan.client.device;

import org.jspecify.annotations.NullMarked;
