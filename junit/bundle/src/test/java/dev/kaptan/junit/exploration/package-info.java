/** Small operators with classic bugs, and the explorations that find them. */
package dev.kaptan.junit.exploration;
