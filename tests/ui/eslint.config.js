// The rules for the page and its tests. scripts/lint names the folder of the tools.
import { createRequire } from 'node:module';

const require = createRequire(`${process.env.UI_TOOLS}/`);
const globals = require('globals');

export default [
    require('@eslint/js').configs.recommended,
    {
        rules: {
            eqeqeq: 'error',
            indent: ['error', 4],
            'max-len': ['error', 180],
            'no-eval': 'error',
            'no-shadow': 'error',
            'no-var': 'error',
            'prefer-const': 'error',
            quotes: ['error', 'single', { avoidEscape: true }],
            semi: 'error',
        },
    },
    { files: ['cli/**', 'scripts/**'], languageOptions: { globals: globals.browser } },
    { files: ['tests/**'], languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
