/**
 * Protects ServiceCIDRs from deletion while Services use their IPs (KEP-1880). It never allocates
 * or releases an IP.
 */
@NullMarked
package dev.kaptan.controller.servicecidr;

import org.jspecify.annotations.NullMarked;
