/** Broken systems that every entry point must catch, and correct ones that none may blame. */
package dev.lockstep.canary;
