// The packages that tsc cannot find, because the web UI's import map or NODE_PATH provides them.
declare module 'preact';
declare module 'preact/hooks';
declare module 'htm';
declare module '@codemirror/*';
declare module '@lezer/*';
declare module '@eslint/js';
declare module 'globals';
