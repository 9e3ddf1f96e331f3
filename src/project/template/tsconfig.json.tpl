{
  "compilerOptions": {
    "target": "ES2025",
    "module": "nodenext",
    "types": ["node"],
    "strict": true,
    "skipLibCheck": true,
    "rootDir": ".",
    "outDir": "dist"
  },
  "include": ["gen", "src", "test"]
}
