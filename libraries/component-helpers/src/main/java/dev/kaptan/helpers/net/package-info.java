/** IP addresses and CIDRs. Parsing never causes a DNS lookup. */
@NullMarked
package dev.kaptan.helpers.net;

import org.jspecify.annotations.NullMarked;
