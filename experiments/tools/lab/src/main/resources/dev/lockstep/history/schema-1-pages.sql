-- A table that a database of schema version 1 gains when it is opened. Earlier releases ignore it.

CREATE TABLE stored.page (
    session VARCHAR NOT NULL,
    content JSON NOT NULL
);
