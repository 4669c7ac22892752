package io.hcp.core.internal.spec.kamaji;

/**
 * Something in a resource of Kamaji that its description lacks, or that works differently here.
 *
 * @param path the field in Kamaji's resource
 * @param meaning what changes for the tenant
 * @param remedy what to do; lines after the first are shell commands
 */
public record KamajiNote(String path, String meaning, String remedy) {}
