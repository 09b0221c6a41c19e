/** The worked example of docs/junit.md: an operator, its kind and its test. */
package dev.kaptan.junit.example;
