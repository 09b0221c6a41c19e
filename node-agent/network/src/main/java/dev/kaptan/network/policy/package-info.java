/**
 * Plans which packets NetworkPolicyRuleSource let through to and from the Pods of this host. It never judges those between a Pod and the host itself.
 */
@NullMarked
package dev.kaptan.network.policy;

import org.jspecify.annotations.NullMarked;
