package dev.lockstep.page;

/** An element of a section. Each writer decides how to render each kind of block. */
public sealed interface Block
        permits Prose, Banner, Headlines, Facts, Table, Chart, HeatMap, Multiples, Preformatted, Folded {}
