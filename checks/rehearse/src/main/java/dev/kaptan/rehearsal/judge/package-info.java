/**
 * Maps what a cluster went through in an upgrade to findings; see {@link
 * dev.kaptan.rehearsal.judge.UpgradeJudge}. It does no I/O and reads no clock.
 */
@NullMarked
package dev.kaptan.rehearsal.judge;

import org.jspecify.annotations.NullMarked;
