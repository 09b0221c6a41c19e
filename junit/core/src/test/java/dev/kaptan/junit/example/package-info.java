/** The example from docs/junit.md: an operator, its custom resource and its test. */
package dev.kaptan.junit.example;
