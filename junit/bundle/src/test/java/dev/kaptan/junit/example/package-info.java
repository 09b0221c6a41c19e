/**
 * The example from docs/how-to/test-an-operator.md: an operator, its custom resource and its test.
 */
package dev.kaptan.junit.example;
