/**
 * Lets the parts of a component act as ServiceAccounts of their own; never decides what an account
 * may do.
 */
@NullMarked
package dev.kaptan.client.serviceaccount;

import org.jspecify.annotations.NullMarked;
